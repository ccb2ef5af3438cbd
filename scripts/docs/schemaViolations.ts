/**
 * Checks a value against a schema from `TypeSchemas`. It is stricter than JSON Schema in one way: a
 * property that the schema does not declare is a violation.
 */
import type { Schema } from './typeSchemas.ts'

const typeOf = (value: unknown): string => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value)

export function schemaViolations(
  value: unknown,
  schema: Schema,
  components: Record<string, Schema>,
  at = '$'
): string[] {
  const check = (part: unknown, against: Schema, path = at) => schemaViolations(part, against, components, path)
  if (schema.$ref !== undefined) return check(value, components[schema.$ref.split('/').at(-1)!]!)
  const options =
    schema.anyOf ??
    schema.oneOf?.map(option => ({
      ...option,
      properties: { ...schema.properties, ...option.properties },
      required: [...(schema.required ?? []), ...(option.required ?? [])]
    }))
  if (options !== undefined) {
    const results = options.map(option => check(value, option))
    return results.some(({ length }) => length === 0) ? [] : results.flat()
  }
  if (schema.type === undefined) return []
  if (typeOf(value) !== schema.type) return [`${at} is ${typeOf(value)}, not ${schema.type}`]
  const allowed = 'const' in schema ? [schema.const] : schema.enum
  if (allowed?.includes(value) === false)
    return [`${at} is ${JSON.stringify(value)}, not in ${JSON.stringify(allowed)}`]
  if (typeof value === 'string')
    return new RegExp(schema.pattern ?? '').test(value) ? [] : [`${at} does not match ${schema.pattern}`]
  if (Array.isArray(value)) {
    if (schema.prefixItems && schema.prefixItems.length !== value.length) return [`${at} has ${value.length} items`]
    return value.flatMap((item, i) => check(item, schema.prefixItems?.[i] ?? schema.items!, `${at}[${i}]`))
  }
  if (typeof value !== 'object' || value === null) return []
  return [
    ...(schema.required ?? []).filter(name => !(name in value)).map(name => `${at}.${name} is missing`),
    ...Object.entries(value).flatMap(([name, part]) => {
      const declared = schema.properties?.[name] ?? schema.additionalProperties
      return declared === undefined ? [`${at}.${name} is not declared`] : check(part, declared, `${at}.${name}`)
    })
  ]
}
