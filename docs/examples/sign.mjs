// Creates a key and prints a signed registration, without running a node. To submit it:
// node sign.mjs http://127.0.0.1:8080 | curl --data @- http://127.0.0.1:8080/api/transactions
import { writeFile } from 'node:fs/promises'
import { newKey, signTransaction } from 'quorumble'

const answer = await fetch(`${process.argv[2]}/api/status`)
const { networkId } = /** @type {import('quorumble').Status} */ (await answer.json())
const key = await newKey({ name: 'Ada', networkId })
if (!key.ok) throw new Error(key.message)
await writeFile('ada.key', key.value) // Anyone who has this file can act as Ada.
const signed = await signTransaction({ key: key.value, networkId, nonce: 0, intent: { kind: 'register', name: 'Ada' } })
console.log(signed.ok ? signed.value : signed.message)
