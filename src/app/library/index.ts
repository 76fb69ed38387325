// What `import … from 'biolithic'` gives. Its types are in scripts/library/index.d.ts.
export { ForLinkedPersons, ForRoles, Refused, Viewing } from '#engine/http/opening';
export { isBiolithicRoute } from '#http';
export { BIOLITHIC_OPTIONS, BiolithicModule } from '../biolithic.module.ts';
export { Biolithic } from '../biolithic.service.ts';
export { Read } from '../buses/calls.ts';
