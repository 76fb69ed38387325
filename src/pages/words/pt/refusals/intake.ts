// The refusals of src/custody/intake, in Portuguese.
export const intake = {};
