// The refusals of src/custody/runs, in German.
export const runs = {};
