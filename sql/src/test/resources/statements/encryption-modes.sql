# Every mode, with a vector that is cut.
SET @text = 'seventeen bytes!!', @key = 'secret', @iv = 'abcdefghijklmnopqr';
= rows 0
PREPARE s FROM 'SELECT HEX(AES_ENCRYPT(@text, @key, @iv, "hkdf")) derived, HEX(AES_ENCRYPT("text", "key", "abcdefghijklmnop")) constant';
= rows 0
SET block_encryption_mode = 'aes-128-ecb';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 0422640BA81A3CEC6549DF97A39B0C26D0A41D56404248CD193DC3BF584EA597 | 1
= warning 1618: <IV> option ignored
= warning 1618: <IV> option ignored
= warning 1618: <IV> option ignored
SET block_encryption_mode = 'aes-192-ecb';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 4038D1C72174B161A7EEC085E8BBCA5C494A4E9DDCCE97A0AA2999969B753E6A | 1
= warning 1618: <IV> option ignored
= warning 1618: <IV> option ignored
= warning 1618: <IV> option ignored
SET block_encryption_mode = 'aes-256-ecb';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= CC0FDEE46BA91E7411281AC51DA18247A758F020B1AAEE11539F439E385C9EC7 | 1
= warning 1618: <IV> option ignored
= warning 1618: <IV> option ignored
= warning 1618: <IV> option ignored
EXECUTE s;
= derived | constant
= C10611445D98F6780504F0A5296E512F5B41D6DB80330AAAD3E138BCAFB77799 | 7CFF494240A94E630202648B81B3C202
= warning 1618: <IV> option ignored
SET block_encryption_mode = 'aes-128-cbc';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= CC47C4213B11D2C3A0457137BC9E00B6185A13FFB0A4D7C5DFD8DA0D9B89FAE7 | 1
SET block_encryption_mode = 'aes-192-cbc';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 1397D7064A7B05C7F09CAD87B810376508ADCA79FD72E354FD1DA7D729DDD0E3 | 1
SET block_encryption_mode = 'aes-256-cbc';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= F57219BE55292205B4B6DEC78D462C2BDDF59A89FEE7483AA49F1B195B6B3F8D | 1
EXECUTE s;
= derived | constant
= 5476E3D6904C721E3C0E04E62FCC775104DAA446B76842682A8CF2B88C574877 | FB937CED1A658FA7129620217C890093
SET block_encryption_mode = 'aes-128-cfb1';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 76BA0DFF8BDA29A46F3F5CA1340511FCD4 | 1
SET block_encryption_mode = 'aes-192-cfb1';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 96EDBDFBB3C2E32E43D80EEF4A9AEF3319 | 1
SET block_encryption_mode = 'aes-256-cfb1';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 7ABCAEA70F26CFE03A303EF5E6DB80E874 | 1
EXECUTE s;
= derived | constant
= 1017CA7B5FD6D2714446403AA4FE60E9F1 | 6BB807A6
SET block_encryption_mode = 'aes-128-cfb8';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 23233B97A076577913595E736A540C008C | 1
SET block_encryption_mode = 'aes-192-cfb8';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= BE0677AD6F7A94BC4DC18ABE9B56E6E6D5 | 1
SET block_encryption_mode = 'aes-256-cfb8';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 74DFC061822B57213E1384CE20D1D73882 | 1
EXECUTE s;
= derived | constant
= 18B06E566C248EBB422B539480C85BDA07 | 47D211B5
SET block_encryption_mode = 'aes-128-cfb128';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 23EBCEE4ECEBD4E027E20DAA70674F2F8B | 1
SET block_encryption_mode = 'aes-192-cfb128';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= BE48627A843739F5AB28DDD2F0F4AFACA8 | 1
SET block_encryption_mode = 'aes-256-cfb128';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 74DC320303BE5B0E127C675B5CE6D3EC48 | 1
EXECUTE s;
= derived | constant
= 183BC73F19DE70C87464B6D9A87666C5A1 | 47798BA2
SET block_encryption_mode = 'aes-128-ofb';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 23EBCEE4ECEBD4E027E20DAA70674F2FC8 | 1
SET block_encryption_mode = 'aes-192-ofb';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= BE48627A843739F5AB28DDD2F0F4AFACA6 | 1
SET block_encryption_mode = 'aes-256-ofb';
= rows 0
SELECT HEX(AES_ENCRYPT(@text, @key, @iv)) e, AES_DECRYPT(AES_ENCRYPT(@text, @key, @iv), @key, @iv) = @text d;
= e | d
= 74DC320303BE5B0E127C675B5CE6D3ECCA | 1
EXECUTE s;
= derived | constant
= 183BC73F19DE70C87464B6D9A87666C57B | 47798BA2

# Vectors
SELECT HEX(AES_ENCRYPT('', 'k', @iv)) e, HEX(AES_DECRYPT('', 'k', @iv)) d;
= e | d
=  | 
SET block_encryption_mode = 5;
= rows 0
SELECT AES_ENCRYPT('a', 'k');
= error 1582 42000: Incorrect parameter count in the call to native function 'aes_encrypt'
SELECT AES_ENCRYPT('a', 'k', 'short');
= error 1882 HY000: The initialization vector supplied to aes_encrypt is too short. Must be at least 16 bytes long
SELECT AES_DECRYPT('a', 'k', NULL);
= error 1882 HY000: The initialization vector supplied to aes_decrypt is too short. Must be at least 16 bytes long
SELECT AES_ENCRYPT(NULL, 'k', 'short') a, AES_DECRYPT('', 'k', @iv) b, AES_DECRYPT('abc', 'k', @iv) c;
= a | b | c
= NULL | NULL | NULL
SET block_encryption_mode = 'aes-512-cbc';
= error 1231 42000: Variable 'block_encryption_mode' can't be set to the value of 'aes-512-cbc'

# Key derivation
SELECT HEX(AES_ENCRYPT('a', x'00ff80', @iv, 'hkdf', 'salt')) e;
= e
= E6A7458379B6225834190846D6B685DC
SELECT HEX(AES_ENCRYPT('a', x'00ff80', @iv, 'hkdf', '', 'info')) e;
= e
= 6C3BB1D3E16BA7A1B7A019ACD2B6F3F5
SELECT HEX(AES_ENCRYPT('a', x'00ff80', @iv, 'hkdf', 'salt', 'info')) e;
= e
= B16942216E97933465E6EA3580DE0F9C
SELECT HEX(AES_ENCRYPT('a', x'00ff80', @iv, 'pbkdf2_hmac')) e;
= e
= 52366EE15159E508C61244C19B51FAC0
SELECT HEX(AES_ENCRYPT('a', x'00ff80', @iv, 'pbkdf2_hmac', 'salt', '2000x')) e;
= e
= 533FF8BE7A80A2AAC5166CBD7380AB2E
SELECT HEX(AES_ENCRYPT('a', x'00ff80', @iv, 'HKDF')) e;
= error 3235 HY000: KDF method name is not valid. Please use hkdf or pbkdf2_hmac method name
SELECT HEX(AES_ENCRYPT('a', x'00ff80', @iv, NULL)) e;
= error 3238 HY000: KDF option size is invalid, please provide valid size < 256 bytes and not NULL
SELECT HEX(AES_ENCRYPT('a', x'00ff80', @iv, 'hkdf', REPEAT('s', 256))) e;
= error 3238 HY000: KDF option size is invalid, please provide valid size < 256 bytes and not NULL
SELECT HEX(AES_ENCRYPT('a', x'00ff80', @iv, 'pbkdf2_hmac', 'salt', 999)) e;
= error 3236 HY000: For KDF method pbkdf2_hmac iterations value less than 1000 or more than 65535 is not allowed due to security reasons. Please provide iterations >= 1000 and iterations < 65535
SELECT HEX(AES_ENCRYPT('a', x'00ff80', @iv, 'pbkdf2_hmac', 'salt', 100000)) e;
= error 3238 HY000: KDF option size is invalid, please provide valid size < 6 bytes and not NULL
SELECT HEX(AES_ENCRYPT('a', '', @iv, 'hkdf')) a, HEX(AES_ENCRYPT('a', '', @iv, 'pbkdf2_hmac')) b;
= a | b
= 7A04BA852F35749E6591D31E5A29B781 | 45C150D506FE192B27E894A3EC2A5A33

# A long key is folded.
SELECT HEX(AES_ENCRYPT('a', REPEAT('secret', 7), @iv)) e;
= e
= CF8438E817BB9E93B3C2FF323A617B02
= warning 3237: AES key size should be 32 bytes length or secure KDF methods hkdf or pbkdf2_hmac should be used, please provide exact AES key size or use KDF methods for better security.
