"""Validates the contract that the gateway at the given URL publishes. Raises on the first fault."""
import json
import sys
import urllib.request
from typing import Any

from jsonschema import Draft7Validator, Draft202012Validator
from openapi_spec_validator import OpenAPIV31SpecValidator


def fetch(name: str) -> Any:
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with direct.open(f"{sys.argv[1]}/api/{name}.json") as response:
        return json.load(response)


def check(validator: Any, document: Any, schema: Any, example: Any) -> None:
    validator({**schema, "components": document["components"]}).validate(example)


openapi = fetch("openapi")
OpenAPIV31SpecValidator(openapi).validate()
assert len(openapi["paths"]) > 100
for path in openapi["paths"].values():
    for body in (path["post"]["requestBody"], path["post"]["responses"]["200"]):
        media = body["content"]["application/json"]
        check(Draft202012Validator, openapi, media["schema"], media["example"])

# OpenRPC and AsyncAPI embed draft 7.
openrpc = fetch("openrpc")
assert len(openrpc["methods"]) > len(openapi["paths"])
for method in openrpc["methods"]:
    check(Draft7Validator, openrpc, method["result"]["schema"], method["examples"][0]["result"]["value"])
    codes = [error["code"] for error in method["errors"]]
    assert len(codes) == len(set(codes)), f"{method['name']} lists an error code twice"

asyncapi = fetch("asyncapi")
for channel in asyncapi["channels"].values():
    Draft7Validator.check_schema(channel["messages"]["notification"]["payload"])
for schema in asyncapi["components"]["schemas"].values():
    Draft7Validator.check_schema(schema)
