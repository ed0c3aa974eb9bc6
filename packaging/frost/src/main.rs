//! One participant of FROST(Ed25519, SHA-512), driven by Calx with one JSON object a line.
//!
//! All cryptography is that of `frost-ed25519`. The caller authenticates and encrypts the messages. Nonces never leave
//! this process, so neither a crash nor a restored file can bring one back.

use frost_ed25519::keys::{dkg, refresh, repairable, KeyPackage, PublicKeyPackage};
use frost_ed25519::{aggregate, round1, round2, Ed25519Sha512, Error, Identifier, SigningPackage};
use rand_core::{CryptoRng, OsRng, RngCore};
use serde::de::DeserializeOwned;
use serde_json::{json, Value};
use std::collections::BTreeMap;
use std::io::{self, Write};

type Outcome<T> = Result<T, Box<dyn std::error::Error>>;

const REPEATED_NONCE: &str = "the request names a nonce that is used up or unknown";

#[derive(Default)]
struct Participant {
    key: Option<KeyPackage>,
    public: Option<PublicKeyPackage>,
    first_secret: Option<dkg::round1::SecretPackage>,
    second_secret: Option<dkg::round2::SecretPackage>,
    nonces: Option<round1::SigningNonces>,
}

impl Participant {
    fn answer(&mut self, request: &Value, random: &mut (impl RngCore + CryptoRng)) -> Outcome<Value> {
        match request["step"].as_str().unwrap_or_default() {
            "load" => {
                self.public = Some(field(request, "public")?);
                field::<Option<KeyPackage>>(request, "key")?.map_or(Ok(Value::Null), |key| self.adopt(key))
            }
            "deal1" => self.commit_to_polynomial(request, random),
            "deal2" => self.deal(request),
            "deal3" => self.combine(request),
            "repair1" => {
                let helpers: Vec<Identifier> = field(request, "helpers")?;
                let id = field(request, "id")?;
                Ok(json!(repairable::repair_share_part1::<Ed25519Sha512, _>(&helpers, self.key()?, random, id)?))
            }
            "repair2" => Ok(json!(repairable::repair_share_part2(&field::<Vec<_>>(request, "deltas")?))),
            "repair3" => {
                let sigmas: Vec<_> = field(request, "sigmas")?;
                self.adopt(repairable::repair_share_part3(&sigmas, field(request, "id")?, self.public()?)?)
            }
            "commit" => {
                let (nonces, commitments) = round1::commit(self.key()?.signing_share(), random);
                self.nonces = Some(nonces);
                Ok(json!(commitments))
            }
            "sign" => {
                let nonces = self.nonces.take().ok_or(REPEATED_NONCE)?;
                match round2::sign(&signing_package(request)?, &nonces, self.key()?) {
                    Err(Error::IncorrectCommitment) => Err(REPEATED_NONCE.into()),
                    Err(Error::IncorrectNumberOfCommitments) => Err("the request has too few signers".into()),
                    share => Ok(json!(share?)),
                }
            }
            "aggregate" => {
                Ok(json!(aggregate(&signing_package(request)?, &field(request, "shares")?, self.public()?)?))
            }
            _ => Err("unknown step; install the calx-frost of this version of Calx".into()),
        }
    }

    /// The library checks neither a stored nor a repaired share against the group's public values.
    fn adopt(&mut self, key: KeyPackage) -> Outcome<Value> {
        if self.public()?.verifying_shares().get(key.identifier()) != Some(&(*key.signing_share()).into()) {
            return Err("the share does not belong to this key".into());
        }
        self.key = Some(key);
        Ok(Value::Null)
    }

    /// Begins to generate a key, or to refresh the share that is loaded.
    fn commit_to_polynomial(&mut self, request: &Value, random: &mut (impl RngCore + CryptoRng)) -> Outcome<Value> {
        let part1 = if self.key.is_some() { refresh::refresh_dkg_part1 } else { dkg::part1 };
        let (secret, package) =
            part1(field(request, "id")?, field(request, "holders")?, field(request, "threshold")?, random)?;
        self.first_secret = Some(secret);
        Ok(json!(package))
    }

    fn deal(&mut self, request: &Value) -> Outcome<Value> {
        let part2 = if self.key.is_some() { refresh::refresh_dkg_part2 } else { dkg::part2 };
        let (secret, packages) = part2(self.first_secret.take().ok_or("deal1 is missing")?, &field(request, "first")?)?;
        self.second_secret = Some(secret);
        Ok(json!(packages))
    }

    fn combine(&mut self, request: &Value) -> Outcome<Value> {
        let secret = self.second_secret.take().ok_or("deal2 is missing")?;
        let first = field(request, "first")?;
        let second = field(request, "second")?;
        let (key, public) = match self.key.take() {
            Some(old) => refresh::refresh_dkg_shares(&secret, &first, &second, self.public()?.clone(), old)?,
            None => dkg::part3(&secret, &first, &second)?,
        };
        let result = json!({ "key": key, "public": public });
        self.public = Some(public);
        self.adopt(key)?;
        Ok(result)
    }

    fn key(&self) -> Outcome<&KeyPackage> {
        Ok(self.key.as_ref().ok_or("no share is loaded")?)
    }

    fn public(&self) -> Outcome<&PublicKeyPackage> {
        Ok(self.public.as_ref().ok_or("no key is loaded")?)
    }
}

/// The parser's own message is dropped, because it may quote a secret.
fn field<T: DeserializeOwned>(request: &Value, name: &str) -> Outcome<T> {
    Ok(T::deserialize(&request[name]).map_err(|_| format!("the value '{name}' is malformed"))?)
}

fn signing_package(request: &Value) -> Outcome<SigningPackage> {
    let commitments: BTreeMap<_, _> = field(request, "commitments")?;
    Ok(SigningPackage::new(commitments, &field::<Vec<u8>>(request, "message")?))
}

fn main() -> Outcome<()> {
    let mut participant = Participant::default();
    for line in io::stdin().lines() {
        let reply = match participant.answer(&serde_json::from_str(&line?)?, &mut OsRng) {
            Ok(result) => json!({ "result": result }),
            Err(error) => {
                let culprits = error.downcast_ref::<Error>().map(Error::culprits).unwrap_or_default();
                json!({ "error": error.to_string(), "culprits": culprits })
            }
        };
        writeln!(io::stdout(), "{reply}")?;
    }
    Ok(())
}

#[cfg(test)]
mod tests;
