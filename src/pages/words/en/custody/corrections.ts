// Words for correcting entries.
export const corrections = {
  acts: {},
};
