// The refusals of src/custody/intake, in German.
export const intake = {};
