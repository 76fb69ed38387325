// The refusals of src/custody/containers, in Portuguese.
export const containers = {};
