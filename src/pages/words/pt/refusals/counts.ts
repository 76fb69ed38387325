// The refusals of src/custody/counts, in Portuguese.
export const counts = {};
