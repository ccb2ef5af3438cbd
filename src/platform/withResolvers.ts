/**
 * Polyfills `Promise.withResolvers` for phone browsers from 2023. libp2p needs it,
 * so import this file before any libp2p module.
 */

interface Deferred<T> {
  promise: Promise<T>
  resolve(value: T | PromiseLike<T>): void
  reject(reason?: unknown): void
}

function withResolvers<T>(this: PromiseConstructor): Deferred<T> {
  let resolve!: Deferred<T>['resolve']
  let reject!: Deferred<T>['reject']
  const promise = new this<T>((onResolve, onReject) => {
    resolve = onResolve
    reject = onReject
  })
  return { promise, resolve, reject }
}

const promiseConstructor = Promise as { withResolvers?: unknown }
promiseConstructor.withResolvers ??= withResolvers
