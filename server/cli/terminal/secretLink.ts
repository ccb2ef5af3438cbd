/** Implements `--teacher-url` and `--operator-url`, which print a link without starting a server. */
import { operatorUrl, ownerUrl } from '#shared/rooms/roomAddress'
import { AdvertisedAddress } from '../../address/advertisedAddress.ts'
import type { AddressOptions } from '../../address/advertisedAddress.ts'
import { teacherSecretIn } from '../../classroom/teacherSecret.ts'
import { operatorSecretIn } from '../../rooms/stored/operatorSecret.ts'

const LINKS = {
  teacher: { fileIn: teacherSecretIn, urlOf: ownerUrl },
  operator: { fileIn: operatorSecretIn, urlOf: operatorUrl }
}

/** Prints the link alone on stdout, so that a script can use it. */
export async function printSecretLink(options: AddressOptions, holder: keyof typeof LINKS): Promise<void> {
  const { fileIn, urlOf } = LINKS[holder]
  const secret = await fileIn(options.dataDirectory).require()
  const address = new AdvertisedAddress(options)
  await address.start(options.port)
  await address.stop()
  const [first, other] = address.teacherUrls.map(url => urlOf(url, secret))
  console.log(first)
  if (other !== undefined && process.stdout.isTTY) console.log(`On another device: ${other}`)
}
