// The refusals of src/custody/runs, in Portuguese.
export const runs = {};
