/**
 * The file in a backup folder that holds the makers' and the owners' links. They control a running server, so the file
 * exists only in encrypted form. The operator's own link stays out, because the operator can print a new one.
 */
import * as v from 'valibot'
import { parseJson } from '#shared/parse'
import { sealWithKey, unseal } from '#core/crypto/seal'
import { teacherSecretIn } from '../../classroom/teacherSecret.ts'
import { openingKey, sealingKey, sealRandom } from '../../data/passphraseKeys.ts'
import type { KeyOptions } from '../../data/serverKey.ts'
import { PassphraseError, StartError } from '../../startError.ts'
import { readEach } from '../roomFacts.ts'
import { StoredLink } from '../stored/makerLinks.ts'

const MAGIC = Buffer.from('quorumble-links-1\n')

const Links = v.object({
  makers: v.array(StoredLink),
  /** The main room's name is null. */
  owners: v.array(v.object({ name: v.nullable(v.string()), secret: v.string() }))
})
export type Links = v.InferOutput<typeof Links>

export interface RoomPlace {
  name: string | null
  folder: string
}

export async function sealLinks(
  rooms: readonly RoomPlace[],
  makers: readonly StoredLink[],
  passphrase: string
): Promise<Buffer> {
  const owners = await readEach(rooms, async ({ folder, name }) => {
    // A damaged link no longer works on this server either.
    const secret = await teacherSecretIn(folder)
      .stored()
      .catch(() => null)
    return secret === null ? [] : [{ name, secret }]
  })
  const text = Buffer.from(JSON.stringify({ makers, owners: owners.flat() }))
  return Buffer.concat([MAGIC, sealWithKey(text, await sealingKey(passphrase), sealRandom())])
}

/** @throws StartError */
export async function unsealLinks(bytes: Buffer, file: string, options: KeyOptions): Promise<Links> {
  const { legacyPassphrases = [], passphrase } = options
  const damaged = new StartError(
    `${file} is damaged or from a newer version. To restore without the links, move it away.`
  )
  if (!bytes.subarray(0, MAGIC.length).equals(MAGIC)) throw damaged
  const remedy = 'Set QUORUMBLE_PASSPHRASE to the passphrase of the server that was backed up.'
  if (passphrase === null) throw new PassphraseError(`${file} is encrypted. ${remedy}`)
  const sealed = new Uint8Array(bytes.subarray(MAGIC.length))
  for (const each of [passphrase, ...legacyPassphrases]) {
    const opened = unseal(sealed, await openingKey(each, sealed))
    if (!opened.ok) continue
    const links = parseJson(Links, new TextDecoder().decode(opened.value.plaintext))
    if (!links.ok) throw damaged
    return links.value
  }
  throw new PassphraseError(`The passphrase is wrong for ${file}, or the file has been modified. ${remedy}`)
}
