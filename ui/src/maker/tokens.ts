/** Tokens stay in this tab, each under the origin of its maker, so that none is sent to another. */

const storedAs = (origin: string) => `calx.maker.token ${origin}`;

export const tokenOf = (origin: string) => sessionStorage.getItem(storedAs(origin));

export const forgetToken = (origin: string) => sessionStorage.removeItem(storedAs(origin));

/** False for what no header can carry. */
export function keepToken(origin: string, token: string): boolean {
  const fits = /^[!-~]+$/.test(token);
  if (fits) sessionStorage.setItem(storedAs(origin), token);
  return fits;
}
