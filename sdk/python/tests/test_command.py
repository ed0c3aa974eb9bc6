"""What a buyer's command line writes for OpenSSH."""

import tempfile
import unittest
from pathlib import Path

from calx import _ssh_files


class SshFilesTest(unittest.TestCase):
    def test_a_percent_sign_is_doubled_and_a_shell_expands_nothing(self) -> None:
        self.assertEqual(_ssh_files.quote_path('/100% "a"/key', False), r'"/100%% \"a\"/key"')
        self.assertEqual(_ssh_files.quote_command(["/bin/py", r"/100% $x\`"], False), r'/bin/py "/100%% \$x\\\`"')

    def test_windows_gets_forward_slashes_and_no_escapes(self) -> None:
        self.assertEqual(_ssh_files.quote_path(r"C:\Users\A B\100%", True), '"C:/Users/A B/100%%"')
        self.assertEqual(_ssh_files.quote_command([r"C:\py.exe", r"C:\A $B"], True), 'C:/py.exe "C:/A $B"')

    def test_a_drive_is_no_instance(self) -> None:
        marked = [_ssh_files.mark_drive(path, True) for path in (r"c:\data", "box:/data")]
        self.assertEqual(marked, [r"C:\data", "box:/data"])
        self.assertEqual(_ssh_files.mark_drive("c:/data", False), "c:/data")

    def test_writing_twice_includes_once_and_keeps_the_users_linked_file(self) -> None:
        for encoding in ("utf-8", "utf-8-sig", "utf-16"):
            with self.subTest(encoding), tempfile.TemporaryDirectory() as name:
                own = Path(name, "dotfile")
                own.write_bytes("Host bär\r\n".encode(encoding))
                Path(name, "config").symlink_to(own)
                _ssh_files.write(Path(name), "calx-box", "old")
                file = _ssh_files.write(Path(name), "calx-box", "new")
                self.assertEqual(own.read_bytes(), "Include calx/*.conf\nHost bär\r\n".encode())
                self.assertEqual(file.read_bytes(), b"new\n")


if __name__ == "__main__":
    unittest.main()
