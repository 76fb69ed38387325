// The part of saxen that is used here. The package has no types.
declare module 'saxen' {
  type Decode = (text: string) => string;

  export class Parser {
    on(event: 'openTag', listener: (name: string, attributes: () => Record<string, string>) => void): this;
    on(event: 'closeTag' | 'cdata', listener: (text: string) => void): this;
    on(event: 'text', listener: (text: string, decode: Decode) => void): this;
    /** Throws if the XML is malformed, and so does `end`. */
    write(xml: string): this;
    end(): void;
    stop(): void;
  }

  export const decode: Decode;
}
