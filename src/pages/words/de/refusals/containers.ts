// The refusals of src/custody/containers, in German.
export const containers = {};
