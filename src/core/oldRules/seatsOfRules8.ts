/** Rooms of rules 8 hold no calls, and call every member in its turn, however light it is. */
import { Seats } from '../consensus/seats.ts'
import { MAX_STANDBY, STANDBY_MEMBERS } from '../limits.ts'

export class SeatsOfRules8 extends Seats {
  override callStandby(): void {
    const wanted = (): number => Math.min(MAX_STANDBY, STANDBY_MEMBERS + this.vacancies) - this.standby.length
    this.callHeaviest(this.heavierThanSeated(), wanted())
    this.callInTurn(() => true, wanted)
  }

  protected override hold(): void {}
}
