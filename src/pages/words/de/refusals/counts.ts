// The refusals of src/custody/counts, in German.
export const counts = {};
