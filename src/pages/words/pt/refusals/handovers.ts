// The refusals of src/custody/handovers, in Portuguese.
export const handovers = {};
