package records

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/app"
	"gongzhi/app/installation/config"
	"gongzhi/app/installation/datadir"
	"gongzhi/app/installation/keyring"
	"gongzhi/store/stores"
)

// loadSettings reads the settings from the environment, with the key file of the data folder if the
// command works on one.
func (d *database) loadSettings() (config.Config, error) {
	cfg, err := config.Load(os.Getenv)
	if d.url+d.known == "" {
		cfg.BallotKeyFile = filepath.Join(d.data, datadir.KeyFile)
	}
	return cfg, err
}

func encryptionKeyCommand(url string) *cobra.Command {
	d := database{known: url}
	var yes bool
	giveUp := d.addDatabaseFlags(&cobra.Command{
		Use:   "give-up ballot|payload",
		Short: "放弃丢失的表决密钥或引擎密钥；未加 --yes 时仅说明后果",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			cfg, err := d.loadSettings()
			if err != nil {
				return err
			}
			s, err := d.connect(c)
			if err != nil {
				return err
			}
			report, err := keyring.GiveUp(AsOperator(c.Context()), cfg.Keys(), s, args[0], yes)
			if err == nil {
				fmt.Fprintln(c.OutOrStdout(), report)
			}
			return errors.Join(err, s.Close())
		},
	})

	giveUp.Flags().BoolVar(&yes, "yes", false, "已知悉后果，确认放弃")
	key := &cobra.Command{Use: "key", Short: "密钥"}
	key.AddCommand(giveUp, retireOldKeysCommand(url))
	return key
}

func retireOldKeysCommand(url string) *cobra.Command {
	d := database{known: url}
	var dry bool
	retire := d.addDatabaseFlags(&cobra.Command{
		Use:   "retire ballot|payload",
		Short: "更换密钥后，重新加密并停用旧的表决密钥或引擎密钥；无需停机，可重复执行",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			cfg, err := d.loadSettings()
			if err != nil {
				return err
			}
			if d.url+d.known == "" { // a running embedded engine has written its address and credential to this file
				text, _ := os.ReadFile(filepath.Join(d.data, "engine.pem"))
				address, credential, _ := strings.Cut(string(text), "\n")
				cfg.TemporalAddress = address
				cfg.TemporalNamespace = "gongzhi"
				cfg.TemporalAccess = config.SharedCredential(credential)
			}
			if cfg.DatabaseURL, err = d.address(); err != nil {
				return err
			}
			return d.withStore(c, func(s *stores.Store) error {
				return app.RetireKeys(AsOperator(c.Context()), c.OutOrStdout(), cfg, s, args[0], dry)
			})
		},
	})

	retire.Flags().BoolVar(&dry, "dry-run", false, "仅统计，不作改动")
	return retire
}
