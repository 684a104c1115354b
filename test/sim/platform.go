package sim

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"sync"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"gongzhi/server/connections"
)

// randomSuffix ends the id of a call. The receiver drops it, so that a seed decides which calls fail.
var randomSuffix = regexp.MustCompile(`_[0-9a-f]{12}$`)

// platform is that system: a local server that receives calls, and a service account that answers.
type platform struct {
	Server     *httptest.Server
	Account    *Client // nil until it is registered
	Connection connections.SavedConnection

	Mu       sync.Mutex
	Fails    func(id string) bool
	Repaired map[string]bool     // ids that no longer fail
	Accepted map[string][]string // the names of the fields that came with each id
	Forged   []string            // ids whose signature was wrong
}

// newPlatform starts a receiver that fails a third of the calls, each until somebody has it sent again.
func newPlatform(seed uint64) *platform {
	p := &platform{
		Repaired: map[string]bool{},
		Accepted: map[string][]string{},
		Fails: func(id string) bool {
			h := fnv.New32a()
			fmt.Fprint(h, seed, id)
			return h.Sum32()%3 == 0
		},
	}
	p.Server = httptest.NewServer(p)
	return p
}

func (p *platform) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	var m struct {
		Data struct{ Fields []struct{ Name string } }
	}

	body, _ := io.ReadAll(r.Body) // a part fails the signature
	id := randomSuffix.ReplaceAllString(r.Header.Get("webhook-id"), "")
	switch verifier, err := standardwebhooks.NewWebhook(p.Connection.Secret); {
	case err != nil || verifier.Verify(body, r.Header) != nil || json.Unmarshal(body, &m) != nil:
		p.Forged = append(p.Forged, id)
		w.WriteHeader(http.StatusUnauthorized)
	case p.Fails(id) && !p.Repaired[id]:
		w.WriteHeader(http.StatusServiceUnavailable)
	default:
		p.Accepted[id] = []string{}
		for _, f := range m.Data.Fields {
			p.Accepted[id] = append(p.Accepted[id], f.Name)
		}
	}
}

func (p *platform) Locked(do func()) {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	do()
}
