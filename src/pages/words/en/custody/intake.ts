// Words for taking loads in.
export const intake = {
  acts: {},
};
