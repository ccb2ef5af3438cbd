/**
 * A board names students as the chain does, so anyone may read it. This puts the names that they have
 * typed on a copy, for a reader who may see them.
 */
import type { Hex } from '../hex.ts'
import type { Campaign, ClassBoard, ClassStudent } from './classroom.ts'

/** Returns the typed name of the student who holds or has held this key, if the reader may see it. */
export type NameOf = (publicKey: Hex) => string | undefined

/** @param everyone all students under their public names, if the board is an excerpt */
export function withTypedNames(board: ClassBoard, nameOf: NameOf, everyone = board.pupils): ClassBoard {
  const { app, experiment, outcome, paused } = board
  const byKey = <T extends Pick<ClassStudent, 'publicKey' | 'name'>>(member: T): T => ({
    ...member,
    name: nameOf(member.publicKey) ?? member.name
  })
  const byName = (name: string): string => {
    const student = everyone.find(each => each.name === name)
    return (student && nameOf(student.publicKey)) ?? name
  }
  const named = <T extends { name?: string | undefined }>(member: T): T => ({
    ...member,
    name: member.name && byName(member.name)
  })
  const campaignOf = (campaign: Campaign | undefined): Campaign | undefined =>
    campaign && {
      ...campaign,
      leaders: campaign.leaders.map(byKey),
      favourite: campaign.favourite && named(campaign.favourite)
    }
  return {
    ...board,
    pupils: board.pupils.map(byKey),
    removed: board.removed.map(byKey),
    app: app?.authorKey === undefined ? app : { ...app, author: nameOf(app.authorKey) ?? app.author },
    paused: paused && { ...paused, missing: paused.missing.map(byName), returned: paused.returned?.map(byName) },
    experiment: experiment && { ...experiment, campaign: campaignOf(experiment.campaign) },
    outcome: outcome && {
      ...outcome,
      campaign: campaignOf(outcome.campaign),
      cast: outcome.cast && { ...outcome.cast, affected: outcome.cast.affected.map(named) }
    }
  }
}

/** Returns the names on a board, for the earlier boards of the same class. */
export function namesOn({ pupils }: ClassBoard): NameOf {
  const names = new Map(
    pupils.flatMap(({ name, otherKeys = [], publicKey }) => [publicKey, ...otherKeys].map(key => [key, name] as const))
  )
  return publicKey => names.get(publicKey)
}
