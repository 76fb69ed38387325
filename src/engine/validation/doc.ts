// Descriptions of class properties. Only the API reference reads them, so they add nothing to validating a request.
import 'reflect-metadata';

const DOC = 'biolithic:doc';
const SOURCE = 'biolithic:doc-source';

/** Describes a property of a body, query or answer. Use it instead of a doc comment. */
export const Doc = (description: string): PropertyDecorator => Reflect.metadata(DOC, description);

/** For classes made with `PickType` or `OmitType`, which copy validators but not descriptions. */
export const DocsFrom = (source: Function): ClassDecorator => Reflect.metadata(SOURCE, source);

export function docOf(owner: Function, property: string): string | undefined {
  const source: Function | undefined = Reflect.getMetadata(SOURCE, owner);
  return Reflect.getMetadata(DOC, owner.prototype, property) ?? (source && docOf(source, property));
}
