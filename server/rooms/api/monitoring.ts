/** Answers `/metrics`, and the health check of a sleeping room. Neither wakes a room or keeps it awake. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { Registry } from '@prometheus-io/client'
import type { Metric } from '@prometheus-io/client'
import { freeBytes } from '#platform/server/diskSpace'
import { isSameSecret } from '../../data/secretFile.ts'
import type { ApiResponses } from '../../http/apiTypes.ts'
import { BodyPart } from '../../http/compression.ts'
import { CORS_HEADERS } from '../../http/cors.ts'
import { sendError, sendJson, sendParts } from '../../http/responses.ts'
import { notHere } from '../refusal.ts'
import type { RoomSlot } from '../roomSlot.ts'
import { metricsTokenOf } from '../stored/operatorSecret.ts'
import type { Management } from './management.ts'
import { sendRefusal } from './requests.ts'

/** A metric with its current values, as a registry exports it. */
interface Family {
  name: string
  help: string
  type: unknown
  values: { value: number; labels: object }[]
}

const WRONG_TOKEN = notHere(
  401,
  'bad-token',
  'This is not the server’s token for metrics. Copy it from the operator’s screen.'
)

const gauge = (name: string, help: string, value: number): Family => ({
  name: `quorumble_${name}`,
  help,
  type: 'gauge',
  values: [{ value, labels: {} }]
})

export function sendHealthOfClosed(request: IncomingMessage, response: ServerResponse, slot: RoomSlot): void {
  // A supervisor that restarted the server for its main room would interrupt all the others, and repair nothing.
  if (slot.problem !== null && slot.name !== null)
    return sendError(request, response, 503, {
      code: 'room-damaged',
      message: 'The room cannot be opened. The operator’s screen and the log give the cause.'
    })
  const { finalHeight, halt, height } = slot.activity
  const body: ApiResponses['getHealth'] = {
    ok: true,
    height,
    finalHeight,
    paused: halt !== null,
    storage: 'ok',
    ...(slot.problem === null ? { asleep: true } : { damaged: true })
  }
  sendJson(request, response, 200, body, CORS_HEADERS)
}

/**
 * A room's name is all that keeps strangers out of it, so only a request with the token gets the other rooms' series.
 * @param ofProcess the metrics that come first
 */
export async function sendMetrics(
  request: IncomingMessage,
  response: ServerResponse,
  { operatorSecret, rooms }: Management,
  ofProcess: Registry
): Promise<void> {
  const token = /^Bearer +(\S+)$/i.exec(request.headers.authorization ?? '')?.[1]
  if (token !== undefined && !isSameSecret(metricsTokenOf(operatorSecret), token))
    return sendRefusal(request, response, WRONG_TOKEN)
  const slots = rooms.all
  const families = [
    gauge('rooms', 'Rooms on this server, including the main one.', slots.length),
    gauge('rooms_awake', 'Rooms that are awake.', slots.filter(({ room }) => room !== null).length),
    gauge('rooms_damaged', 'Rooms that could not be opened.', slots.filter(({ problem }) => problem !== null).length)
  ]
  for (const slot of token === undefined ? [rooms.main] : slots) families.push(...(await familiesOf(slot)))
  const registry = Registry.merge([ofProcess])
  for (const [name, parts] of Map.groupBy(families, family => family.name)) {
    const merged = { ...parts[0]!, values: parts.flatMap(({ values }) => values) }
    // A registry reads only the name and the current values of what it exports.
    registry.registerMetric({ name, get: () => merged } as unknown as Metric)
  }
  sendParts(request, response, 200, [new BodyPart(await registry.metrics())], { 'content-type': registry.contentType })
}

/** The main room's series have no `room` label. */
async function familiesOf(slot: RoomSlot): Promise<Family[]> {
  const { name, room } = slot
  const own = room === null ? familiesOfClosed(slot) : await room.metrics.getMetricsAsJSON()
  const families = [gauge('awake', '1 while the room is awake, and 0 while it sleeps.', Number(room !== null)), ...own]
  if (name === null) return families
  return families.map(family => ({
    ...family,
    values: family.values.map(series => ({ ...series, labels: { room: name, ...series.labels } }))
  }))
}

/** The metrics on which operators alert stay while a room sleeps. */
function familiesOfClosed({ activity, folder, name }: RoomSlot): Family[] {
  const free = () =>
    gauge('store_free_bytes', 'Free space of the disk that holds the store, or -1 if unknown.', freeBytes(folder) ?? -1)
  return [
    gauge('height', 'Height of the head.', activity.height),
    gauge('final_height', 'Height of the latest final block.', activity.finalHeight),
    gauge(
      'paused',
      '1 while the room is paused: it has no quorum and cannot recover automatically.',
      Number(activity.halt !== null)
    ),
    ...(name === null ? [free()] : [])
  ]
}
