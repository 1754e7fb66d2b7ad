# Add this to your Prometheus configuration. List the console of every host as a target.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files:
  - alerts.yml
scrape_configs:
  - job_name: hotpair
    # Keeps Hotpair's labels if your targets also have one named cluster, node, process or role.
    honor_labels: true
    static_configs:
      - targets: ["10.0.0.1:8420", "10.0.0.2:8420", "10.0.0.3:8420"]
