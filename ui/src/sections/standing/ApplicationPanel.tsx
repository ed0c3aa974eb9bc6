import { useState } from 'react';
import { Panel } from '../../screens/shared/Panel';
import { useCall, usePolled, type Customer } from '../compliance/api';
import css from '../compliance/compliance.module.css';
import { Button, Failure, Labelled } from '../compliance/parts';
import { useTexts } from '../compliance/texts';
import { useTranslated } from '../section';
import { useVisitor } from '../useVisitor';
import { ownerOf } from './owners';

const MAX_FILE_BYTES = 2_000_000;
const PART_BYTES = 40_000;
const CREDIT_CODE_LENGTH = 18;
const TEXTS = {
  en: {
    title: 'Application',
    active: 'The account may trade.',
    restricted: 'The account may only reduce positions.',
    frozen: 'The account is suspended.',
    closed: 'The account is closed.',
    company: 'We are an organisation',
    name: 'Legal name',
    country: 'Country code, such as DE',
    lei: 'LEI or unified social credit code',
    owners: 'Beneficial owners, such as Jane Doe 60; John Roe 40',
    birth_date: 'Date of birth',
    identifier: 'Passport number',
    bank: 'Own bank accounts, separated by semicolons',
    years: 'Years of experience with derivatives',
    losses: 'I can bear losing more than my deposit',
    risk: 'I understand that futures and options are leveraged, that my positions can be liquidated without notice, and that I can lose more than I deposit',
    submit: 'Submit',
    upload: 'Passport or certificate of registration',
    tooLarge: 'A file may have 2 MB.',
  },
  zh: {
    title: '开户申请',
    active: '账户可以交易。',
    restricted: '账户仅可减仓。',
    frozen: '账户已被暂停。',
    closed: '账户已注销。',
    company: '我们是机构',
    name: '法定名称',
    country: '国家或地区代码，如 CN',
    lei: '统一社会信用代码或全球法人识别编码 (LEI)',
    owners: '受益所有人，如 张三 60; 李四 40',
    birth_date: '出生日期',
    identifier: '护照号码',
    bank: '本人银行账户，以分号分隔',
    years: '衍生品交易年限',
    losses: '我能承受超过入金的损失',
    risk: '我了解期货和期权带有杠杆，持仓可能在不另行通知的情况下被强行平仓，损失可能超过入金',
    submit: '提交',
    upload: '护照或注册证明',
    tooLarge: '文件不得超过 2 MB。',
  },
};

interface Standing {
  customer?: Customer;
  status: 'active' | 'restricted' | 'frozen' | 'closed';
  warnings: string[];
}

function applicationOf(form: FormData) {
  const text = (name: string) => (form.get(name) as string | null)?.trim() || undefined;
  const list = (name: string) =>
    (text(name) ?? '')
      .split(/[;；]/)
      .map((part) => part.trim())
      .filter(Boolean);
  const code = text('lei')?.normalize('NFKC').toUpperCase();
  const isCreditCode = code?.length === CREDIT_CODE_LENGTH;
  return {
    name: text('name'),
    company: form.has('company'),
    country: text('country')?.toUpperCase(),
    lei: isCreditCode ? undefined : code,
    birth_date: text('birth_date'),
    identifier: isCreditCode ? code : text('identifier'),
    owners: list('owners').map(ownerOf),
    bank_accounts: list('bank'),
    risk_disclosure_accepted: form.has('risk'),
    experience_years: Number(text('years')),
    can_bear_losses: form.has('losses'),
  };
}

export function ApplicationPanel() {
  const texts = useTranslated(TEXTS);
  const states = useTexts();
  const manages = useVisitor().roles.includes('manage');
  const { data, error } = usePolled<Standing>('get_standing', {}, 2000);
  return (
    <Panel title={texts.title}>
      <Failure text={error} />
      <div className={css.body}>
        {data && <strong>{texts[data.status]}</strong>}
        {data?.warnings.map((warning, at) => (
          <p key={at} className="down">
            {warning}
          </p>
        ))}
        {data?.customer && (
          <p>
            {data.customer.application.name}: {states[data.customer.state]} {data.customer.reason}
          </p>
        )}
        {manages && <ApplicationForm submitted={data?.customer} />}
      </div>
    </Panel>
  );
}

function ApplicationForm({ submitted }: { submitted?: Customer }) {
  const texts = useTranslated(TEXTS);
  const { call, error } = useCall();
  const [company, setCompany] = useState(false);
  const [tooLarge, setTooLarge] = useState(false);
  const upload = async (file?: File) => {
    setTooLarge(!!file && file.size > MAX_FILE_BYTES);
    if (!file || file.size > MAX_FILE_BYTES) return;
    const bytes = new Uint8Array(await file.arrayBuffer());
    const kind = submitted?.application.company ? 'registration' : 'identity';
    const send = (offset: number) => {
      const content = btoa(
        Array.from(bytes.subarray(offset, offset + PART_BYTES), (byte) => String.fromCharCode(byte)).join(''),
      );
      if (content) call('add_document', { kind, content, offset }, () => send(offset + PART_BYTES));
      else call('complete_application', {});
    };
    send(0);
  };
  const own = company ? (['lei', 'owners'] as const) : (['birth_date', 'identifier'] as const);
  return (
    <form
      className={css.alert}
      onSubmit={(event) => {
        event.preventDefault();
        call('submit_application', { application: applicationOf(new FormData(event.currentTarget)) }, () =>
          call('complete_application', {}),
        );
      }}
    >
      <label>
        <input type="checkbox" name="company" checked={company} onChange={() => setCompany(!company)} /> {texts.company}
      </label>
      {(['name', 'country', ...own, 'bank', 'years'] as const).map((name) => (
        <Labelled key={name} label={texts[name]}>
          <input name={name} required type={name === 'birth_date' ? 'date' : name === 'years' ? 'number' : 'text'} />
        </Labelled>
      ))}
      <label>
        <input type="checkbox" name="losses" /> {texts.losses}
      </label>
      <label>
        <input type="checkbox" name="risk" required /> {texts.risk}
      </label>
      <Button type="submit" primary>
        {texts.submit}
      </Button>
      {submitted && (
        <Labelled label={`${texts.upload} (${submitted.documents.length})`}>
          <input type="file" onChange={(event) => void upload(event.target.files?.[0])} />
        </Labelled>
      )}
      <Failure text={tooLarge ? texts.tooLarge : error} />
    </form>
  );
}
