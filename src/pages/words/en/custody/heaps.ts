// Words for splitting, merging and writing off lots.
export const heaps = {
  acts: {},
};
