import { fireEvent, render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { ProductGroup } from '../../src/screens/instruments/ProductGroup';
import { h100, stubExchange } from './stubExchange';

const later = { ...h100, name: 'H100-29JAN27', contract: '29JAN27' };
const perpetual = { ...h100, name: 'H100-PERPETUAL', contract: 'PERPETUAL', perpetual: true };

it('a product names its index as such, and its curve ends with the last month', () => {
  const exchange = stubExchange();
  exchange.mark({ [h100.name]: { mark: 2.6 }, [later.name]: { mark: 2.4 }, [perpetual.name]: { mark: 9 } });
  render(<ProductGroup product="H100" members={[h100, later, perpetual]} />, { wrapper: exchange.wrapper });
  expect(screen.getByText('Index').parentElement?.textContent).toBe('Index2.50');
  expect(screen.getByRole('img').getAttribute('aria-label')).toMatch(/2\.60.*2\.40/);
});

it('a long list shows six months and the contracts in use, until it is expanded', () => {
  const named = (contract: string) => ({ ...h100, name: `H100-${contract}`, contract });
  const members = [...Array.from({ length: 37 }, (_, at) => named(`1JAN${30 + at}`)), named('Q1.31'), named('Y32')];
  const exchange = stubExchange();
  exchange.mark({ 'H100-1JAN50': { bid: 2.4 }, 'H100-Y32': { openInterest: 5 } });
  const { container } = render(<ProductGroup product="H100" members={members} />, { wrapper: exchange.wrapper });
  const rows = () =>
    [...container.querySelectorAll('[data-instrument]')].map((row) => row.getAttribute('data-instrument'));

  expect(rows().slice(5)).toEqual(['H100-1JAN35', 'H100-1JAN50', 'H100-Y32']);
  fireEvent.click(screen.getByText('Show 31 more'));
  expect(rows()).toHaveLength(39);
});
