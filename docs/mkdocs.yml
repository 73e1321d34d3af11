# The settings of the site. .ci/site adds the pages and the navigation.
site_name: Ordeal
docs_dir: pages
use_directory_urls: false
theme:
  name: material
  font: false
  features: [navigation.tabs]
markdown_extensions:
  - toc:
      permalink: true
  - pymdownx.highlight
  - pymdownx.superfences
extra_css: [site.css]
