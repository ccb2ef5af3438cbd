/** The part of the XML parser that we use. The package has no types. */
declare module 'saxen' {
  export class Parser {
    on(event: 'openTag', handle: (name: string, attributes: () => Record<string, string>) => void): this
    on(event: 'closeTag' | 'text' | 'cdata', handle: (nameOrText: string) => void): this
    /** @throws if the XML is not well formed */
    write(xml: string): this
    end(): unknown
  }
}
