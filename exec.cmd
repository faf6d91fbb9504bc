@rem The scripts in package.json begin with exec, so cmd.exe runs this file. Each then says to use WSL.
@%*
