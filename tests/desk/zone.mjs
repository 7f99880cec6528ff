/** The two lines of a Vietnamese passport. */
export function zone(number, name = 'TRAN<<LE<MINH<ANH', expiry = '700210') {
  const checked = (field) => field + ([...field].reduce((sum, c, i) => sum + (parseInt(c, 36) || 0) * [7, 3, 1][i % 3], 0) % 10);
  const [front, born, rest] = [checked(number + '<'), checked('921002'), checked(expiry) + checked('<'.repeat(14))];
  return [`P<VNM${name}`.padEnd(44, '<'), `${front}VNM${born}F${rest}${checked(front + born + rest).at(-1)}`];
}
