// Words for tracing and adding up.
export const ledger = {
  acts: {},
};
