// The refusals of src/custody/heaps, in German.
export const heaps = {};
