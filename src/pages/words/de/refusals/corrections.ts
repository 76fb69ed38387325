// The refusals of src/custody/corrections, in German.
export const corrections = {};
