/**
 * An error caused by the operator's input or the environment. It is printed as one line without a
 * stack trace, and the process exits with code 1.
 */
export class StartError extends Error {}
