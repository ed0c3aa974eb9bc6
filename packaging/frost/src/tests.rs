//! The values are those of RFC 9591, appendix E.1, in which participants 1 and 3 sign "test".

use super::*;
use frost_ed25519::keys::SigningShare;

const GROUP_KEY: &str = "15d21ccd7ee42959562fc8aa63224c8851fb3ec85a3faf66040d380fb9738673";
const SHARES: [&str; 3] = [
    "929dcc590407aae7d388761cddb0c0db6f5627aea8e217f4a033f2ec83d93509",
    "a91e66e012e4364ac9aaa405fcafd370402d9859f7b6685c07eed76bf409e80d",
    "d3cb090a075eb154e82fdb4b3cb507f110040905468bb9c46da8bdea643a9a02",
];

/// Yields the bytes of a hexadecimal text.
struct Fixed(&'static str);

impl CryptoRng for Fixed {}

impl RngCore for Fixed {
    fn next_u32(&mut self) -> u32 {
        rand_core::impls::next_u32_via_fill(self)
    }

    fn next_u64(&mut self) -> u64 {
        rand_core::impls::next_u64_via_fill(self)
    }

    fn fill_bytes(&mut self, bytes: &mut [u8]) {
        for byte in bytes {
            *byte = u8::from_str_radix(&self.0[..2], 16).unwrap();
            self.0 = &self.0[2..];
        }
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), rand_core::Error> {
        self.fill_bytes(bytes);
        Ok(())
    }
}

fn id(number: usize) -> String {
    format!("{number:02x}{}", "00".repeat(31))
}

fn parse<T: DeserializeOwned>(text: &str) -> T {
    T::deserialize(&json!(text)).unwrap()
}

fn ask(participant: &mut Participant, request: &Value) -> Value {
    participant.answer(request, &mut OsRng).unwrap()
}

fn refusal(participant: &mut Participant, request: &Value) -> String {
    participant.answer(request, &mut OsRng).unwrap_err().to_string()
}

fn holder(number: usize) -> Participant {
    let share = |number: usize| parse::<SigningShare>(SHARES[number - 1]);
    let verifying = (1..=3).map(|each| (parse(&id(each)), share(each).into())).collect();
    let public = PublicKeyPackage::new(verifying, parse(GROUP_KEY), Some(2));
    let key = KeyPackage::new(parse(&id(number)), share(number), share(number).into(), parse(GROUP_KEY), 2);
    let mut participant = Participant::default();
    ask(&mut participant, &json!({ "step": "load", "public": public, "key": key }));
    participant
}

fn commit(participant: &mut Participant) -> Value {
    ask(participant, &json!({ "step": "commit" }))
}

fn signing(first: Value, third: Value) -> Value {
    json!({ "step": "sign", "message": b"test", "commitments": { id(1): first, id(3): third } })
}

#[test]
fn the_vectors_of_rfc_9591_pass() {
    let (mut first, mut third) = (holder(1), holder(3));
    let mut random = Fixed(
        "0fd2e39e111cdc266f6c0f4d0fd45c947761f1f5d3cb583dfcb9bbaf8d4c9fec\
         69cd85f631d5f7f2721ed5e40519b1366f340a87c2f6856363dbdcda348a7501\
         86d64a260059e495d0fb4fcc17ea3da7452391baa494d4b00321098ed2a0062f\
         13e6b25afb2eba51716a9a7d44130c0dbae0004a9ef8d7b5550c8a0e07c61775",
    );
    let of_first = first.answer(&json!({ "step": "commit" }), &mut random).unwrap();
    let of_third = third.answer(&json!({ "step": "commit" }), &mut random).unwrap();
    assert_eq!(of_first["hiding"], "b5aa8ab305882a6fc69cbee9327e5a45e54c08af61ae77cb8207be3d2ce13de3");
    assert_eq!(of_first["binding"], "67e98ab55aa310c3120418e5050c9cf76cf387cb20ac9e4b6fdb6f82a469f932");
    assert_eq!(of_third["hiding"], "cfbdb165bd8aad6eb79deb8d287bcc0ab6658ae57fdcc98ed12c0669e90aec91");
    assert_eq!(of_third["binding"], "7487bc41a6e712eea2f2af24681b58b1cf1da278ea11fe4e8b78398965f13552");

    let mut request = signing(of_first, of_third);
    let shares = json!({ id(1): ask(&mut first, &request), id(3): ask(&mut third, &request) });
    assert_eq!(shares[id(1)]["share"], "001719ab5a53ee1a12095cd088fd149702c0720ce5fd2f29dbecf24b7281b603");
    assert_eq!(shares[id(3)]["share"], "bd86125de990acc5e1f13781d8e32c03a9bbd4c53539bbc106058bfd14326007");

    request["step"] = json!("aggregate");
    request["shares"] = shares;
    assert_eq!(
        ask(&mut holder(2), &request),
        "36282629c383bb820a88b71cae937d41f2f2adfcc3d02e55507e2fb9e2dd3cbe\
         bd9d2b0844e49ae0f3fa935161e1419aab7b47d21a37ebeae1f17d4987b3160b"
    );
}

#[test]
fn a_nonce_signs_once_and_does_not_survive_a_restart() {
    let mut first = holder(1);
    let request = signing(commit(&mut first), commit(&mut holder(3)));
    ask(&mut first, &request);
    assert_eq!(refusal(&mut first, &request), REPEATED_NONCE);

    let mut restored = holder(1);
    commit(&mut restored);
    assert_eq!(refusal(&mut restored, &request), REPEATED_NONCE);
}

#[test]
fn one_signer_is_too_few() {
    let mut first = holder(1);
    let request = json!({ "step": "sign", "message": b"test", "commitments": { id(1): commit(&mut first) } });
    assert!(refusal(&mut first, &request).contains("too few signers"));
}

#[test]
fn a_wrongly_repaired_share_is_rejected() {
    let request = json!({ "step": "repair3", "id": id(3), "sigmas": [SHARES[0], SHARES[1]] });
    assert!(refusal(&mut holder(3), &request).contains("does not belong"));
}

/// A longer polynomial would raise the threshold unnoticed (ZcashFoundation/frost, report 600).
#[test]
fn no_participant_can_raise_the_threshold() {
    let begin = |number, threshold| json!({ "step": "deal1", "id": id(number), "holders": 3, "threshold": threshold });
    let mut first = Participant::default();
    ask(&mut first, &begin(1, 2));
    let second = ask(&mut Participant::default(), &begin(2, 2));
    let third = ask(&mut Participant::default(), &begin(3, 3));
    let request = json!({ "step": "deal2", "first": { id(2): second, id(3): third } });
    assert_eq!(refusal(&mut first, &request), Error::IncorrectNumberOfCommitments.to_string());
}
