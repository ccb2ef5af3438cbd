import type { ConnectionEncrypter, MessageStream, SecuredConnection } from '@libp2p/interface'

/** V8 and JavaScriptCore record at most this many calls in a new error. */
const errors = Error as { stackTraceLimit?: number | undefined }
const USUAL_STACK_TRACE_LIMIT = errors.stackTraceLimit

/**
 * Wraps a connection encrypter so that no stack traces are recorded while it decodes. Noise finds
 * the end of each chunk by throwing and catching a RangeError, whose stack trace costs more than
 * decrypting a vote. The code that reads the decrypted stream keeps its stack traces.
 */
export function withUntracedDecoding<Components>(
  create: (components: Components) => ConnectionEncrypter
): (components: Components) => ConnectionEncrypter {
  return components => {
    const encrypter = create(components)
    for (const name of ['secureInbound', 'secureOutbound'] as const) {
      const secure = encrypter[name].bind(encrypter)
      encrypter[name] = async (connection, options): Promise<SecuredConnection> => {
        const secured = await secure(connection, options)
        limitStackTraces(connection, 0)
        limitStackTraces(secured.connection, USUAL_STACK_TRACE_LIMIT)
        return secured
      }
    }
    return encrypter
  }
}

/** Applies the limit while the stream delivers data to its listeners. */
function limitStackTraces(stream: MessageStream, limit: number | undefined): void {
  const dispatch = stream.dispatchEvent.bind(stream)
  stream.dispatchEvent = event => {
    const outerLimit = errors.stackTraceLimit
    errors.stackTraceLimit = event.type === 'message' ? limit : USUAL_STACK_TRACE_LIMIT
    try {
      return dispatch(event)
    } finally {
      errors.stackTraceLimit = outerLimit
    }
  }
}
