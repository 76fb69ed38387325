// Words for packing lots.
export const containers = {
  acts: {},
};
