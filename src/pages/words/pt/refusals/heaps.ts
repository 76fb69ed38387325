// The refusals of src/custody/heaps, in Portuguese.
export const heaps = {};
