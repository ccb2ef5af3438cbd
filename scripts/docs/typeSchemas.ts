/** Derives JSON Schemas (draft 2020-12) from TypeScript types, for the values as JSON encodes them. */
import ts from 'typescript'

export interface Schema {
  $ref?: string
  type?: string
  description?: string
  const?: unknown
  enum?: unknown[]
  pattern?: string
  anyOf?: Schema[]
  oneOf?: Schema[]
  properties?: Record<string, Schema>
  required?: string[]
  additionalProperties?: Schema
  items?: Schema
  prefixItems?: Schema[]
  minItems?: number
  maxItems?: number
}

const HEX_PATTERN = '^[0-9a-f]*$'
const { TypeFlags } = ts

export class TypeSchemas {
  /** The schemas of the named types that have been converted, to which `$ref` points. */
  readonly components: Record<string, Schema> = {}
  readonly #names = new Map<ts.Type, string>()
  readonly #checker: ts.TypeChecker
  readonly #exports: ts.Symbol[]

  constructor(file: string) {
    const program = ts.createProgram([file], {
      strict: true,
      target: ts.ScriptTarget.ES2023,
      lib: ['lib.es2023.d.ts'],
      module: ts.ModuleKind.ESNext,
      moduleResolution: ts.ModuleResolutionKind.Bundler,
      types: []
    })
    this.#checker = program.getTypeChecker()
    this.#exports = this.#checker.getExportsOfModule(this.#checker.getSymbolAtLocation(program.getSourceFile(file)!)!)
  }

  /** Returns the schema of a type that the file exports, or of one of that type's properties. */
  of(name: string, property?: string): Schema {
    const type = this.#checker.getDeclaredTypeOfSymbol(this.#exports.find(symbol => symbol.name === name)!)
    return this.#convert(property === undefined ? type : this.#checker.getTypeOfSymbol(type.getProperty(property)!))
  }

  #convert(type: ts.Type): Schema {
    const symbol = type.aliasSymbol ?? type.getSymbol()
    const isGeneric = type.aliasTypeArguments !== undefined || (type as ts.TypeReference).typeArguments?.length
    const isNamed = symbol !== undefined && (symbol.flags & (ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias)) !== 0
    if (!isNamed || isGeneric || this.#checker.isArrayLikeType(type)) return this.#inline(type)
    if (!this.#names.has(type)) {
      let name = symbol.name
      for (let n = 2; name in this.components; n++) name = `${symbol.name}${n}`
      this.#names.set(type, name)
      // Reserve the name first, because the type may refer to itself.
      this.components[name] = {}
      this.components[name] = { ...this.#describe(symbol), ...this.#inline(type) }
    }
    return { $ref: `#/components/schemas/${this.#names.get(type)}` }
  }

  #inline(type: ts.Type): Schema {
    const checker = this.#checker
    if (type.flags & TypeFlags.Unknown) return {}
    if (type.flags & TypeFlags.Null) return { type: 'null' }
    if (type.flags & TypeFlags.Boolean) return { type: 'boolean' }
    if (type.flags & TypeFlags.BooleanLiteral) return { type: 'boolean', const: type === checker.getTrueType() }
    if (type.isStringLiteral() || type.isNumberLiteral()) return { type: typeof type.value, const: type.value }
    if (type.flags & TypeFlags.StringLike) return { type: 'string' }
    if (type.flags & TypeFlags.Number) return { type: 'number' }
    if (type.flags & TypeFlags.NonPrimitive) return { type: 'object' }
    if (type.isUnion()) return this.#variants(type) ?? this.#union(type)
    if (checker.isArrayLikeType(type)) {
      const items = checker.getTypeArguments(type as ts.TypeReference).map(item => this.#convert(item))
      return checker.isTupleType(type)
        ? { type: 'array', prefixItems: items, minItems: items.length, maxItems: items.length }
        : { type: 'array', items: items[0]! }
    }
    const isData = type.getCallSignatures().length === 0
    if (isData && type.flags & (TypeFlags.Object | TypeFlags.Intersection)) return this.#object(type)
    throw new Error(`The type ${checker.typeToString(type)} has no JSON form, so it cannot be part of a response.`)
  }

  /**
   * The compiler expands `Shared & (A | B)` into a union. If `Shared` declares the `kind` that
   * tells the variants apart, this lists its properties once.
   * @returns null for a union of any other form
   */
  #variants({ types }: ts.UnionType): Schema | null {
    const pairs = types.map(member => (member.isIntersection() && member.types.length === 2 ? member.types : []))
    const shared = pairs[0]![0]
    if (shared?.getProperty('kind') === undefined || pairs.some(([first]) => first !== shared)) return null
    // With `anyOf`, openapi-typescript would treat the shared properties as one more variant.
    return { ...this.#object(shared), oneOf: pairs.map(([, variant]) => this.#convert(variant!)).sort(byJson) }
  }

  #union(type: ts.UnionType): Schema {
    const members = type.types.filter(({ flags }) => !(flags & TypeFlags.Undefined))
    const present = this.#checker.getNonNullableType(type)
    if (present !== type && present.aliasSymbol !== undefined && present.aliasSymbol.name !== 'NonNullable') {
      const schema = this.#convert(present)
      return members.some(({ flags }) => flags & TypeFlags.Null) ? { anyOf: [schema, { type: 'null' }] } : schema
    }
    const schemas = members.map(member => this.#convert(member))
    const options = schemas.filter(schema => !('const' in schema))
    // The compiler's order of members depends on unrelated code, so sort them.
    for (const kind of ['string', 'number', 'boolean']) {
      const values = schemas.flatMap(schema => (schema.type === kind && 'const' in schema ? [schema.const] : []))
      if (kind === 'boolean' && values.length === 2) options.push({ type: kind })
      else if (values.length > 0) options.push({ type: kind, enum: values.sort(byJson) })
    }
    options.sort((a, b) => Number(a.type === 'null') - Number(b.type === 'null') || byJson(a, b))
    return options.length === 1 ? options[0]! : { anyOf: options }
  }

  #object(type: ts.Type): Schema {
    const schema: Schema = { type: 'object' }
    for (const property of type.getProperties()) {
      const value = this.#checker.getTypeOfSymbol(property)
      if (value.flags & (TypeFlags.Undefined | TypeFlags.Never)) continue
      const converted = this.#convert(value)
      ;(schema.properties ??= {})[property.name] = {
        ...this.#describe(property),
        ...(isDeclaredHex(property) ? withHexPattern(converted) : converted)
      }
      const mayBeAbsent = value.isUnion() && value.types.some(({ flags }) => flags & TypeFlags.Undefined)
      if (!mayBeAbsent && !(property.flags & ts.SymbolFlags.Optional)) (schema.required ??= []).push(property.name)
    }
    const [index] = this.#checker.getIndexInfosOfType(type)
    if (index !== undefined) schema.additionalProperties = this.#convert(index.type)
    return schema
  }

  #describe(symbol: ts.Symbol): Schema {
    const text = ts.displayPartsToString(symbol.getDocumentationComment(this.#checker))
    return text === '' ? {} : { description: text.replace(/\r?\n(?![\n-])/g, ' ') }
  }
}

const byJson = (a: unknown, b: unknown): number => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)

/** The compiler resolves the alias `Hex` to `string`, so only the declaration shows it. */
function isDeclaredHex({ declarations: [declaration] = [] }: ts.Symbol): boolean {
  return (
    declaration !== undefined &&
    ts.isPropertySignature(declaration) &&
    /^Hex(\[\])?( \| null)?$/.test(declaration.type?.getText() ?? '')
  )
}

function withHexPattern(schema: Schema): Schema {
  if (schema.anyOf) return { anyOf: schema.anyOf.map(withHexPattern) }
  if (schema.items) return { ...schema, items: withHexPattern(schema.items) }
  return schema.type === 'string' ? { ...schema, pattern: HEX_PATTERN } : schema
}
