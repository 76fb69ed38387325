// The refusals of src/custody/handovers, in German.
export const handovers = {};
