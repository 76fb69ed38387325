// Decorators that attach descriptions to class properties, for the API reference. They have no effect on validation.
import 'reflect-metadata';

const DOC = 'biolithic:doc';
const SOURCE = 'biolithic:doc-source';

/** Describes a property of a body, query or answer. Use it instead of a doc comment. */
export const Doc = (description: string): PropertyDecorator => Reflect.metadata(DOC, description);

/**
 * Makes a class use the property descriptions of `sources`. Needed with `PickType`, `OmitType` and `IntersectionType`,
 * which copy validators but not descriptions.
 */
export const DocsFrom = (...sources: Function[]): ClassDecorator => Reflect.metadata(SOURCE, sources);

export function docOf(owner: Function, property: string): string | undefined {
  const sources: Function[] = Reflect.getMetadata(SOURCE, owner) ?? [];
  return (
    Reflect.getMetadata(DOC, owner.prototype, property) ?? sources.map((one) => docOf(one, property)).find(Boolean)
  );
}
