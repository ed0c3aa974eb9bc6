"""Generated from the API's declarations by GeneratedSdkTest. Do not edit."""
