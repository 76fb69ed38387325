// The refusals of src/custody/ledger, in Portuguese.
export const ledger = {};
