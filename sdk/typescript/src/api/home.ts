// Generated from the API's declarations by GeneratedSdkTest. Do not edit.
export type Decimal = string;
export type Attention = { kind: "margin_call" | "loan_in_default" | "payment_overdue" | "covenant_breached" | "payment_due" | "lease_ending"; id?: number; currency: string; amount?: Decimal; due_s: number; left_s: number };
export type DeliveryView = { target_id: number; channel: "email" | "webhook"; state: "pending" | "sent" | "failed" | "skipped"; attempts: number; error?: string };
export type HeldUnits = { symbol: string; units: number; currency: string; value?: Decimal; investing: Decimal };
export type MonthCost = { model: string; currency: string; hours: Decimal; cost: Decimal; hedged_hours: number; hedge_price?: Decimal; hedge_result: Decimal; net_cost: Decimal };
export type NotificationPage = { notifications: Array<NotificationView>; continuation?: string };
export type NotificationView = { notification_id: number; time_ms: number; kind: "margin_call" | "liquidation" | "preemption" | "job_ended" | "instalment_due" | "new_key" | "new_bank_account" | "target_changed" | "test" | "fund_contribution" | "hedge_request" | "maintenance" | "rental_ending" | "orphans" | "card" | "cash" | "standing" | "access" | "contract" | "book_limit"; subject?: string; state?: string; amount?: Decimal; currency?: string; due_s?: number; deliveries: Array<DeliveryView> };
export type OpenJob = { job_id: number; name: string; lease_id: number; state: string };
export type OpenLease = { lease_id: number; state: "pending" | "reserved" | "running"; model: string; gpus: number; start_s: number; end_s: number; currency: string; price: Decimal; held: Decimal; simulated: boolean };
export type OpenLoan = { loan_id: number; role: "borrower" | "lender"; state: "requested" | "active" | "defaulted"; currency: string; outstanding: Decimal; instalment: Decimal; next_due_s?: number };
export type OpenPosition = { instrument_name: string; currency: string; lots: number; average_price: Decimal; mark_price: Decimal; result: Decimal };
export type Summary = { date: string; balances: Array<Wealth>; positions: Array<OpenPosition>; position_count: number; leases: Array<OpenLease>; jobs: Array<OpenJob>; loans: Array<OpenLoan>; units: Array<HeldUnits>; month: Array<MonthCost>; attention: Array<Attention>; unavailable: Array<string> };
export type TargetList = { sends_mail: boolean; webhook_origins: Array<string>; targets: Array<TargetView> };
export type TargetView = { target_id: number; channel: "email" | "webhook"; address: string; state: "unconfirmed" | "active" | "disabled" | "removed"; kinds: Array<"margin_call" | "liquidation" | "preemption" | "job_ended" | "instalment_due" | "new_key" | "new_bank_account" | "hedge_request">; language: "en" | "zh"; is_user: boolean; secret?: string };
export type TotalDay = { date: string; total: Decimal };
export type Wealth = { currency: string; total: Decimal; equity: Decimal; cash: Decimal; unsettled: Decimal; margin: Decimal; free: Decimal; held: Decimal; held_for_compute: Decimal; held_for_finance: Decimal; held_for_other: Decimal; options: Decimal; set_aside: Decimal; history: Array<TotalDay> };
export type Methods = {
  /** Returns what the account has in all services, and what needs it. */ 'private/home.get_summary': { params: Record<string, never>; result: Summary };
  /** Returns what a customer has in all services, for an operator. */ 'private/home.get_customer_summary': { params: { account_id: number }; result: Summary };
  /** Pages through the last 90 days' notifications. */ 'private/home.get_notifications': { params: { count?: number; continuation?: string }; result: NotificationPage };
  /** Lists the account's mailboxes and webhooks. */ 'private/home.get_targets': { params: Record<string, never>; result: TargetList };
  /** Adds a webhook, or a mailbox, which gets a code to confirm. */ 'private/home.add_target': { params: { channel: "email" | "webhook"; address: string; kinds?: Array<"margin_call" | "liquidation" | "preemption" | "job_ended" | "instalment_due" | "new_key" | "new_bank_account" | "hedge_request">; language?: "en" | "zh" }; result: TargetView };
  /** Confirms a mailbox. */ 'private/home.confirm_target': { params: { target_id: number; code: string }; result: TargetView };
  /** Sets what a target gets. */ 'private/home.set_target': { params: { target_id: number; kinds: Array<"margin_call" | "liquidation" | "preemption" | "job_ended" | "instalment_due" | "new_key" | "new_bank_account" | "hedge_request">; language?: "en" | "zh" }; result: TargetView };
  /** Removes a target. */ 'private/home.remove_target': { params: { target_id: number }; result: TargetView };
  /** Sends a test to a target, and enables it again if it was disabled. */ 'private/home.test_target': { params: { target_id: number }; result: TargetView };
};
export type Channels = never;
