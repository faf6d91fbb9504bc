@rem The scripts in package.json begin with exec, which cmd.exe lacks. It runs this file instead.
@%*
