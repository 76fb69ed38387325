// The refusals of src/custody/corrections, in Portuguese.
export const corrections = {};
