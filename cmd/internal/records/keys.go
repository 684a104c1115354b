package records

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/codec"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/store/stores"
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

// codecCommand returns the command that serves decrypted workflow payloads to Temporal's console and CLI, without a
// sign-in. It needs no database, and so has no retired key that the settings leave out.
func codecCommand(url string) *cobra.Command {
	d := database{known: url}
	var listen string
	serve := &cobra.Command{
		Use:   "codec",
		Short: "供 Temporal 控制台和命令行显示明文；无登录验证，仅限运维人员使用",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			cfg, err := d.loadSettings()
			if err != nil {
				return err
			}
			if cfg.Secrets.Keys, _, err = keyring.ReadBallotKeys(cfg.Keys()); err != nil {
				return err
			}
			if cfg.PayloadKeys() == "" {
				return errors.New("未找到密钥。单机请用 --data 指定数据目录，集群请设置 GONGZHI_BALLOT_KEY 或 GONGZHI_PAYLOAD_KEY")
			}
			return codec.Serve(c.Context(), c.OutOrStdout(), cfg.PayloadKeys(), cfg.TemporalUIURL, listen)
		},
	}

	serve.Flags().StringVar(&d.data, "data", "./data", "数据目录")
	serve.Flags().StringVar(&listen, "listen", "127.0.0.1:8234", "监听地址")
	return serve
}
