// Words for counting stock.
export const counts = {
  acts: {},
};
