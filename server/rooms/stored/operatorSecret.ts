/** The secret in the operator's link. It is not the main room's, whose teacher may be someone else. */
import { derivedSecret } from '../../classroom/teacherSecret.ts'
import { SecretFile } from '../../data/secretFile.ts'

export const operatorSecretIn = (dataDirectory: string): SecretFile =>
  new SecretFile(dataDirectory, 'operator', "operator's link")

/** A monitoring system gets this token, which shows every room's name but controls nothing. */
export const metricsTokenOf = (operatorSecret: string): string => derivedSecret(operatorSecret, 'metrics')
