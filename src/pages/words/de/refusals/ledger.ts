// The refusals of src/custody/ledger, in German.
export const ledger = {};
