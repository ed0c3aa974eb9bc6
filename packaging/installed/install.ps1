# Installs the command calx from a venue, in that venue's version, for Windows PowerShell 5.1 or later. Run it again to upgrade.
#
#   & ([scriptblock]::Create((irm URL/download/install.ps1))) URL
param([Parameter(Mandatory = $true)][string]$Url)

$ErrorActionPreference = 'Stop'
$ProgressPreference = 'SilentlyContinue'
$Url = $Url.TrimEnd('/')

function Test-Program($Name) { [bool](Get-Command $Name -ErrorAction SilentlyContinue) }

if (-not ((Test-Program uv) -or (Test-Program pipx))) {
    throw 'calx: this needs uv or pipx. Run "winget install astral-sh.uv", and then this line in a new window.'
}
$checksums = Invoke-RestMethod "$Url/download/SHA256SUMS"
if (-not ($checksums -match '(?m)^([0-9a-f]{64})  (calx_exchange-[\w.-]+\.whl)$')) {
    throw "calx: $Url offers no client; check the address."
}
$checksum, $name = $Matches[1], $Matches[2]
$work = [IO.Directory]::CreateDirectory((Join-Path ([IO.Path]::GetTempPath()) ([IO.Path]::GetRandomFileName()))).FullName
try {
    $wheel = Join-Path $work $name
    Invoke-WebRequest -UseBasicParsing "$Url/download/$name" -OutFile $wheel
    if ((Get-FileHash -Algorithm SHA256 -LiteralPath $wheel).Hash -ne $checksum) {
        throw "calx: $name does not match its checksum, so nothing was installed. The venue may be upgrading, so try again later."
    }
    $hasUvInstalled = $false
    if (Test-Program uv) {
        uv tool install --quiet --force --reinstall --python '>=3.10' $wheel
        $hasUvInstalled = -not $LASTEXITCODE
    }
    if ($hasUvInstalled) {
        uv tool update-shell --quiet
        $bin = uv tool dir --bin
    } else {
        if (-not (Test-Program pipx)) { throw 'calx: uv could not install the client.' }
        pipx install --force '--pip-args=--force-reinstall' $wheel
        if ($LASTEXITCODE) { throw 'calx: pipx could not install the client. It needs Python 3.10; or run "winget install astral-sh.uv".' }
        pipx ensurepath
        $bin = pipx environment --value PIPX_BIN_DIR
    }
} finally {
    Remove-Item -Recurse -Force -LiteralPath $work
}

$config = if ($env:XDG_CONFIG_HOME) { $env:XDG_CONFIG_HOME } else { Join-Path $HOME '.config' }
$settings = [IO.Directory]::CreateDirectory((Join-Path $config 'calx')).FullName
# A redirection would write UTF-16.
[IO.File]::WriteAllText((Join-Path $settings 'installed-from'), $Url)
$env:PATH = $bin + [IO.Path]::PathSeparator + $env:PATH
"calx: installed $(calx --version) in $bin"
