//go:build drill

package clusters

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/app/demo"
	"gongzhi/procedure/admission"
	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// TestDrillProxies runs the samples of deploy/proxy, with only addresses and certificate changed.
func TestDrillProxies(t *testing.T) {
	p := systemtest.Up(t, []string{"GONGZHI_TRUSTED_PROXIES=127.0.0.1"}, t.TempDir(), "--demo")
	lender := httptest.NewUnstartedServer(nil) // of a certificate, and of a client that trusts it
	lender.EnableHTTP2 = true
	lender.StartTLS()
	defer lender.Close()

	key, err := x509.MarshalPKCS8PrivateKey(lender.TLS.Certificates[0].PrivateKey)
	require.NoError(t, err)
	for name, c := range map[string]struct{ sample, around, args string }{
		"nginx": {
			sample: "nginx.conf",
			around: `daemon off; master_process off; pid DIR/pid; events {} http { access_log off; client_body_temp_path DIR/a;
			proxy_temp_path DIR/b; fastcgi_temp_path DIR/c; uwsgi_temp_path DIR/d; scgi_temp_path DIR/e; SAMPLE }`,
			args: "-e stderr -c DIR/conf",
		},
		"caddy": {
			sample: "Caddyfile",
			around: "{\nadmin off\nauto_https off\ndefault_bind 127.0.0.1\n}\nSAMPLE",
			args:   "run --adapter caddyfile --config DIR/conf",
		},
	} {
		t.Run(name, func(t *testing.T) {
			program := systemtest.Installed(t, name, "need-"+name)
			sample := filetest.Read(t, systemtest.Checkout+"/deploy/proxy/"+c.sample)
			dir, address := t.TempDir(), systemtest.FreeAddress(t)
			here := strings.NewReplacer("DIR", dir, "/etc/ssl/gongzhi", dir, "127.0.0.1:8080",
				strings.TrimPrefix(p.URL, "http://"), "listen 80", "listen "+systemtest.FreeAddress(t), "listen 443",
				"listen "+address, "gongzhi.example.cn {", address+" {")
			for file, content := range map[string][]byte{
				"conf":     []byte(here.Replace(strings.Replace(c.around, "SAMPLE", string(sample), 1))),
				"cert.pem": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: lender.Certificate().Raw}),
				"key.pem":  pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
			} {
				require.NoError(t, os.WriteFile(filepath.Join(dir, file), content, 0o600))
			}
			systemtest.Launch(t, []string{"HOME=" + dir}, program, strings.Fields(here.Replace(c.args))...)
			clerk := systemtest.Stranger("https://" + address)
			clerk.HTTP.Transport = lender.Client().Transport
			systemtest.Eventually(t, "it answers in HTTP/2", systemtest.SettleLimit, func() bool {
				r, err := clerk.HTTP.Get(clerk.Site + "/readyz")
				return err == nil && r.Body.Close() == nil && r.ProtoMajor == 2
			})

			in := clerk.Do(t, request{
				Method: "POST",
				Path:   "/session",
				Body:   map[string]string{"login": "tjj.sun", "password": demo.Password},
				Header: map[string]string{"Origin": clerk.Site, "X-Forwarded-For": "192.0.2.66"},
			})
			require.Contains(t, in.Header.Get("Set-Cookie"), "__Host-gongzhi=", "%s", in)
			var sessions []struct{ From string }
			clerk.Get(t, "/me/sessions", &sessions)
			for _, s := range sessions {
				require.Equal(t, "127.0.0.1", s.From, "nobody chooses his own address")
			}
			large := clerk.Do(t, systemtest.Upload("大文件.txt", bytes.Repeat([]byte("共治\n"), 19<<20/7)))
			require.Less(t, large.Status, 300, "%s", large)
			stream := systemtest.Listen(t, clerk, "")
			var filed result
			require.Equal(t, http.StatusCreated,
				clerk.Post(t, "/cases", systemtest.Filing(admission.Kind, systemtest.Application(name)), &filed).Status)
			systemtest.Eventually(t, "the stream is not buffered", systemtest.SettleLimit,
				func() bool { return stream.Saw(filed.Number) })
		})
	}
}
