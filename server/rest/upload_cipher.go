package rest

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"io"
	"sync"
)

// uploadCipher encrypts uploaded files until their handler reads them. net/http keeps large ones in temporary files
// that it opens by name, so a killed program leaves those behind. The key is only in this process's memory.
var uploadCipher = sync.OnceValue(func() cipher.Block {
	key := make([]byte, 32)
	_, _ = rand.Read(key)          // it never fails
	block, _ := aes.NewCipher(key) // the size is valid
	return block
})

// encryptUpload writes a random initial counter and the encrypted content.
func encryptUpload(to io.Writer, content io.Reader) error {
	counter := make([]byte, aes.BlockSize)
	_, _ = rand.Read(counter) // it never fails
	if _, err := to.Write(counter); err != nil {
		return err
	}
	_, err := io.Copy(to, cipher.StreamReader{S: cipher.NewCTR(uploadCipher(), counter), R: content})
	return err
}

// decryptUpload returns the content of what encryptUpload has written.
func decryptUpload(encrypted io.Reader) (io.Reader, error) {
	counter := make([]byte, aes.BlockSize)
	_, err := io.ReadFull(encrypted, counter)
	return cipher.StreamReader{S: cipher.NewCTR(uploadCipher(), counter), R: encrypted}, err
}
