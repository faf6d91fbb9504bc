import { gunzipSync } from 'node:zlib';
import { FaultyFiles } from '../files/faulty-files.js';

/**
 * The files of a volume with log format 5 and snapshot format 1. It
 * belongs to node n1 of cluster c1. Each entry has its index as its term and as the value of all its bytes. The
 * snapshot ends at entry 8, and entries 7 to 14 are still in the log. Some segments are reused files.
 */
const packed = [
  'H4sIAAAAAAACA+3d7YsTRwDH8X8lTKFoPXPZuzzd2r44RGhfqHc+INSxkIfNuZqbve5upPaIyFGhbxSqVCxy9I2W0ldCEVqqCDv/',
  'WNlsgvGS3UxyuZKrX3/wcd2HyWY5JzOT3bldsXxn2W06KnTDu/lbgaeELXalyuWkUF7T+aophR0vW1IsJatd1aj5qha6nkq2ue+3',
  'NdqdIHT8wVGNoS03ncbtoLMdb1hZK6xVK2tWsShVVyqxFJ9E29taLiR/VvNtb0vYYvPqxUvrV85JFe1v3NOPZKdQKJR6FoY9pfeq',
  '0Yve8uro1vFa2ftUDMop/4f7rKgV03eGiIiIiHj0brb889HLtRPfZzbDKzMVXhxe04le6sf6wVBxo2YXZNLetoxPd9AyLw0dN9sb',
  'N7o40ZvkVVOORkREREQcNrthjoiIOO3YCiIiLrKr40fukxHsb05m7ynrhx++j+6Xff2LrPcz+biK0Wh9fS4j9ZNKqc88Ql8nhBxh',
  '0ussQkw+bxAR8Rj2YPTfG9FP+mlqMyA8fNeleyL5W+/LsJ/sY+tGXZdwLl2XSaWEM3ddQkLIESa9ziLE5LMGERGPWdcFERERERE/',
  'HkemPioenPpIv9avclcMpj4qzmHqI3XIbxHm8S0EUx0hIiIi4sJNdaT/uXPm09Rmt5qp4NGSWtGj3r0+VlGqfrILMGlfW0anN/mO',
  'o0mlGF2EsXccKULIESa94iLE5LMGEREX2WLKRK3PrnWjHzK/NZjHo94vv4329bOh4kZNL0gZdWVMT9VsllaTkmZ/BjzrOiAiIiLi',
  'x2x2oxwREXHacRVERDxmw/aIiIiIiIiIiIiIiIiIiIiIiPg/mii0dHCi0Ojhdf32msFEoSXjiULLqVtbc3pSdl77MGkoIiIiIi7c',
  'pKEX9JPo+a3UNnhrlpKtD54VaJ6MXt2QrTll8iMKZr/huDVFAz59gp5JpRhdvujH3kVbPXAkISS7JhhfZRFCqA+oDwihPqA+IIT6',
  'gPqAEEJ9QAihPiCEUB8QQqgPCCHUB4SQSf/7Z7vtsmTwIFUlH+zUfEfYgrtUERERERERERERERERERERERERERERERERERERERER',
  'EREREREREREREREREREREREP78ivBijn296WsMXm1YuX1q+ck0r/Ge9pWfqvz3uHjPn9Aqf0XjV60Vsum760lb7Vn3B064i3x66o',
  'FX44EBEREXFx3Gz558/qB2fWU5vd/kwFF4fX6IfRc1s/lX4/2QeatKsto9MatL5L/WOmf3NGbz56k7zagSMJIUeX9AqLEJPPGkRE',
  'XGTL43st+vE5/fNG5rcFzuG7LtG7L3oL9d6XDa2hYkdNL9A36tKYnvLkbo1pSc7M3Zus64CIiIiIH7PZjXNERMRpx1UQEfEYDt9H',
  '9z+RYfQ2ZWi5MN1TABm3Hv369T0ZDpU2anY5JeOh+/Lchu7Ls13WKYbuy4iIiIiII2a3yxEREacdW0FExEWWuWsQEREREZnoc3ii',
  'z2o+2Kn5jrBFsilQtZ3gphcGy27TUaEb3s3fCjwlbLErVS4nhfKazldNKex42ZJiKVntqkbNV7XQ9VSyzX2/rdHuBKHjJ0epTrs9',
  'WH/TadwOOtvxamt1tVSpVErFilRdqQ6eTPV09fRas1VwitVSfrA6np/08oX1jctfSpV2Q070x+i63fh0m853UtjVJSlCx9/uLzY8',
  '1XK3Ov7gfQztaS1Jse1s1x0/kMK+Hm+J38/gIohas+k7QdBbVbOTdR9elME1Eb7Xdnr/vuOFjt9bteN7214Yr23V2oETlxeGvlvv',
  'hE5c5G63e2NJCq8Tbnmu2pLCji9jt9vUrzf7NwmNGbALwlro5PSerff0b6P3ViXWwlxVP/ks+v2sfpfEqO+oJty59EC/0K+ifdH9',
  'F9/x4GhniQEA',
];

/** A disk that contains the released volume in `/v`, and its snapshots in `/v/snapshots`. */
export async function releasedVolume(): Promise<FaultyFiles> {
  const json = gunzipSync(Buffer.from(packed.join(''), 'base64')).toString();
  const contents = JSON.parse(json) as Record<string, string>;
  const directories = ['/v', '/v/log', '/v/snapshots'];
  const files = new FaultyFiles({ random: () => 0.5 });
  for (const directory of directories) await files.makeDirectory(directory);
  for (const [path, content] of Object.entries(contents)) {
    const file = await files.create(path);
    await file.write(Buffer.from(content, 'latin1'), 0);
    await file.datasync();
    await file.close();
  }
  for (const directory of directories) await files.syncDirectory(directory);
  return files;
}
