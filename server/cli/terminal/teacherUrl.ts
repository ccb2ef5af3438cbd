/** Implements `--teacher-url`, which prints the teacher's address without starting a server. */
import { AdvertisedAddress } from '../../address/advertisedAddress.ts'
import type { AddressOptions } from '../../address/advertisedAddress.ts'
import { readTeacherSecret, teacherUrl } from '../../classroom/teacherSecret.ts'

/** Prints the address alone on stdout, so that a script can use it. */
export async function printTeacherUrl(options: AddressOptions): Promise<void> {
  const secret = await readTeacherSecret(options.dataDirectory)
  const address = new AdvertisedAddress(options)
  await address.start(options.port)
  await address.stop()
  const [first, other] = address.teacherUrls.map(url => teacherUrl(url, secret))
  console.log(first)
  if (other !== undefined && process.stdout.isTTY) console.log(`On another device: ${other}`)
}
